package kraftaudit.audit.drill;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;

/** A connection to a node on this machine, for requests that a client would retry, or would never send. */
public final class Wire implements AutoCloseable {
    private final Socket socket;

    Wire(int port) throws IOException {
        this(port, 60_000);
    }

    public Wire(int port, int timeoutMs) throws IOException {
        socket = new Socket(InetAddress.getByName("127.0.0.1"), port);
        socket.setSoTimeout(timeoutMs);
        socket.setTcpNoDelay(true);
    }

    /** Reads the answer into an empty response, and returns that. */
    public <T extends ApiMessage> T ask(ApiMessage request, int version, T response) throws IOException {
        ApiKeys key = ApiKeys.forId(request.apiKey());
        RequestHeader header = new RequestHeader(key, (short) version, "stand-in", 0);
        ByteBuffer bytes = RequestUtils.serialize(header.data(), header.headerVersion(), request, (short) version);
        DataOutputStream out = new DataOutputStream(socket.getOutputStream());
        out.write(ByteBuffer.allocate(Integer.BYTES + bytes.remaining()).putInt(bytes.remaining()).put(bytes).array());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        ByteBuffer answer = ByteBuffer.wrap(in.readNBytes(in.readInt()));
        ResponseHeader.parse(answer, key.responseHeaderVersion((short) version));
        response.read(new ByteBufferAccessor(answer), (short) version);
        return response;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
